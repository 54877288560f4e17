// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;

/** Loads the classes of a channel's resources. Thread-safe. */
final class ResourceLoader extends URLClassLoader {
    private static final Map<List<Object>, WeakReference<ClassLoader>> loaders = new HashMap<>();

    static { registerAsParallelCapable(); }

    private final boolean isParentFirst;

    private ResourceLoader(URL[] urls, boolean isParentFirst) {
        super(urls, getSystemClassLoader());
        this.isParentFirst = isParentFirst;
    }

    /** Returns the loader for the NUL-separated paths. Throws if a JAR file cannot be read. */
    static synchronized ClassLoader of(String paths, boolean isParentFirst) throws IOException {
        if (paths.isEmpty())
            return getSystemClassLoader();
        List<File> files = new ArrayList<>();
        List<Object> version = new ArrayList<>(List.of(isParentFirst));
        for (String path : paths.split("\0")) {
            File file = new File(path);
            files.add(file);
            version.add(List.of(path, file.lastModified(), file.length()));
        }
        loaders.values().removeIf(loader -> loader.get() == null);
        ClassLoader loader = loaders.containsKey(version) ? loaders.get(version).get() : null;
        if (loader == null) {
            List<URL> urls = new ArrayList<>();
            for (File file : files) urls.add(checkedUrl(file));
            loader = new ResourceLoader(urls.toArray(new URL[0]), isParentFirst);
            loaders.put(version, new WeakReference<>(loader));
        }
        return loader;
    }

    // URLClassLoader would silently skip a damaged file.
    private static URL checkedUrl(File file) throws IOException {
        try {
            if (!file.isDirectory())
                new JarFile(file).close();
        } catch (IOException e) {
            throw new IOException(file + " is not a readable JAR file: " + e.getMessage());
        }
        return file.toURI().toURL();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (isParentFirst)
            return super.loadClass(name, resolve);
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null)
                return loaded;
            // Old JAR files contain copies of JDK interfaces, which must not replace the JDK's.
            try {
                return getPlatformClassLoader().loadClass(name);
            } catch (ClassNotFoundException notInJdk) {
                try {
                    return name.startsWith("org.mozilla.") ? super.loadClass(name, resolve)
                                                           : findClass(name);
                } catch (ClassNotFoundException notOurs) {
                    return getParent().loadClass(name);
                }
            }
        }
    }

    @Override
    public URL getResource(String name) {
        URL own = isParentFirst ? null : findResource(name);
        return own != null ? own : super.getResource(name);
    }
}
