/**
 * Internal: how a stock JBang starts a verb of the catalog.
 *
 * <p>A verb needs the course's files, so it cannot run from a web address. Its {@code script-ref} is therefore a header
 * in {@code config/verbs}, which names the real script with a wildcard. JBang expands that on disk, and skips it over
 * HTTP, where only {@link cli.catalog.CatalogMain} is left to explain. Our launcher goes straight to the alias's
 * {@code script}. JBang warns of each wildcard that it skips, and a header cannot turn that off.
 */
package cli.catalog;
