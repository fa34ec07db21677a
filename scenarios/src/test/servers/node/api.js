// /health answers at once, and /export after EXPORT_SECONDS. SIGTERM cuts off the requests that are under way, unless GRACEFUL is set.
const { createServer } = require("node:http");

const exportMillis = 1000 * Number(process.env.EXPORT_SECONDS ?? 5);
let stopping = false;

const server = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
  const answer = (status, text) => response.writeHead(status, stopping ? { Connection: "close" } : {}).end(`${text}\n`);
  const path = request.url.split("?")[0];
  if (path === "/export") {
    setTimeout(answer, exportMillis, 200, "id,item");
  } else if (path === "/health" || path === "/") {
    answer(200, "ok");
  } else {
    answer(404, "not found");
  }
});
server.listen(3000);

process.on("SIGTERM", () => {
  if (!process.env.GRACEFUL) {
    process.exit();
  }
  stopping = true;
  server.close(() => process.exit());
  server.closeIdleConnections();
});
