//SOURCES ../../shared/cli/catalog/CatalogMain.java ../../shared/tools/lint/Lint?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.lint.Lint
//MAIN cli.catalog.CatalogMain

// The package cli.catalog explains this file.
