// SPDX-License-Identifier: GPL-3.0-or-later
package example.library;

import java.util.concurrent.atomic.AtomicInteger;

/** Stands for a user's own library in the tests. */
public class Counter {
    private static final AtomicInteger instances = new AtomicInteger();

    public final int number = instances.incrementAndGet();

    public static boolean isOnContextClassPath() {
        return Thread.currentThread().getContextClassLoader() == Counter.class.getClassLoader();
    }
}
