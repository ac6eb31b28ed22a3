/**
 * Grades a class: {@link workshop.grading.Downloads} finds each learner's files, a {@link workshop.grading.WorkingCopy}
 * lays them out as a workspace, and {@link workshop.grading.Grading} judges each copy in a JVM of its own.
 * {@link workshop.grading.GradeFiles} saves the results.
 */
package workshop.grading;
