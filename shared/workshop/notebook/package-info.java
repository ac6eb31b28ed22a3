/** Writes a learner's notebook: a page of measurements for each solved stage. Internal: any release may change it. */
package workshop.notebook;
