/** The maintainers' verbs. A learner's build compiles none of this. Internal: any release may change it. */
package tools;
