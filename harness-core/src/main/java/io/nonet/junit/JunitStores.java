package io.nonet.junit;

import static java.util.Objects.requireNonNull;

import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;

/** Uses JUnit's stores alike from 5.10 to 6, since the user's build chooses the version. */
final class JunitStores {
    private JunitStores() {}

    /** The store of the launcher session. Before JUnit 5.13 it is that of one request, which is one class if Surefire has several forks. */
    static Store ofSession(ExtensionContext context, Namespace namespace) {
        try {
            return context.getStore(StoreScope.LAUNCHER_SESSION, namespace);
        } catch (NoClassDefFoundError e) {
            return context.getRoot().getStore(namespace);
        }
    }

    /** The value of a key in this store or one around it. If there is none, opens one, which is closed with this store. */
    @SuppressWarnings("deprecation") // JUnit 5 lacks its successor
    static <T extends AutoCloseable> T open(Store store, Object key, Class<T> type, Supplier<T> opener) {
        return type.cast(requireNonNull(store.getOrComputeIfAbsent(key, _ -> new Closing(opener.get()), Closing.class))
                .value());
    }

    /** JUnit closes the first of these types from 5.13 on, and the second before. */
    @SuppressWarnings({"deprecation", "try"})
    private record Closing(AutoCloseable value) implements AutoCloseable, Store.CloseableResource {
        @Override
        public void close() throws Exception {
            value.close();
        }
    }
}
