//SOURCES ../../shared/tools/catalog/CatalogMain.java ../../shared/tools/install/Install?java
//RUNTIME_OPTIONS -Dcatalog.main=tools.install.Install
//MAIN tools.catalog.CatalogMain

// The package tools.catalog explains this file.
