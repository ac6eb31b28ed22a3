/**
 * Grades a class: {@link workshop.grading.Downloads} finds each learner's files, a {@link workshop.grading.WorkingCopy}
 * lays them out as a workspace, and {@link workshop.grading.Grading} judges each copy in a JVM of its own.
 */
package workshop.grading;
