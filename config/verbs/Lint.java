//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../shared/tools/lint/Lint?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.lint.Lint
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
