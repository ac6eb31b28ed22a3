/** Runs the gallery of wrong nodes, and reports what the judge caught. Internal: any release may change it. */
package tools.gallery;
