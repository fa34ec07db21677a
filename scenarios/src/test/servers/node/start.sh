#!/bin/sh
# A common mistake, made on purpose: without "exec" the shell gets the signal to stop, and does not pass it on.
echo "starting the API"
node /app/api.js
