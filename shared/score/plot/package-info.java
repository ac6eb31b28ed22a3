/** Internal: draws the SVG plots of the chapters and of a learner's notebook. */
package score.plot;
