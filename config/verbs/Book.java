//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../docs/site/Book?java
//RUNTIME_OPTIONS -Dcatalog.main=site.Book
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
