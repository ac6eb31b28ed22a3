//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../tests/browser/BookInBrowser?java
//RUNTIME_OPTIONS -Dcatalog.main=browser.BookInBrowser
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
