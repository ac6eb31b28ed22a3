//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../docs/browser/BookInBrowser?java
//RUNTIME_OPTIONS -Dcatalog.main=browser.BookInBrowser
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
