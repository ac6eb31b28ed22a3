//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../docs/site/Book?java
//RUNTIME_OPTIONS -Dcatalog.main=site.Book
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
