// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Lists the classes of a package for importPackage(), which a ClassLoader cannot. Thread-safe. */
final class PackageIndex {
    private final List<File> classPath = new ArrayList<>();

    PackageIndex(ClassLoader loader) {
        for (String path : System.getProperty("java.class.path").split(File.pathSeparator))
            classPath.add(new File(path));
        if (loader instanceof URLClassLoader) {
            for (URL url : ((URLClassLoader) loader).getURLs())
                classPath.add(new File(URI.create(url.toString())));
        }
    }

    /** Returns the simple names of the top-level classes. */
    Set<String> classesIn(String packageName) throws IOException {
        String folder = packageName.replace('.', '/') + '/';
        Set<String> names = new TreeSet<>();
        Path modules = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules");
        for (Module module : ModuleLayer.boot().modules()) {
            if (module.getPackages().contains(packageName))
                addFolder(names, modules.resolve(module.getName()).resolve(folder));
        }
        for (File file : classPath) {
            if (file.isDirectory()) {
                addFolder(names, file.toPath().resolve(folder));
                continue;
            }
            try (JarFile jar = new JarFile(file, false)) {
                jar.stream()
                    .filter(entry -> entry.getName().startsWith(folder))
                    .forEach(entry -> add(names, entry.getName().substring(folder.length())));
            }
        }
        return names;
    }

    private static void addFolder(Set<String> names, Path folder) throws IOException {
        if (!Files.isDirectory(folder))
            return;
        try (Stream<Path> files = Files.list(folder)) {
            files.forEach(file -> add(names, file.getFileName().toString()));
        }
    }

    private static void add(Set<String> names, String fileName) {
        if (fileName.matches("[^/$-]+\\.class"))
            names.add(fileName.substring(0, fileName.lastIndexOf('.')));
    }
}
