package cli.catalog;

import java.lang.reflect.Method;

/** Runs the verb's main class, if JBang has compiled it. This is Java 8, so that no JDK is downloaded for a message. */
public final class CatalogMain {
    private static final int UNAVAILABLE = 69;

    private CatalogMain() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        try {
            Method main = Class.forName(System.getProperty("catalog.main")).getMethod("main", String[].class);
            main.invoke(null, (Object) arguments);
        } catch (ClassNotFoundException e) {
            System.err.println("This command needs the whole course: clone the repository that holds this catalog,"
                    + " and run ./jbang in it.");
            System.exit(UNAVAILABLE);
        }
    }
}
