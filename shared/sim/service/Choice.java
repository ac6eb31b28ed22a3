package sim.service;

import java.util.function.IntFunction;

/** Decides what a store does where it may do one of several things. */
@FunctionalInterface
public interface Choice {
    /**
     * @param ways how many things there are
     * @param effect what would come of each, by its number from 0 on. Of two that have the same the first leaves as much open as
     *     the other, or more, so that who tries all may do without the other
     * @return the number of the one that it does
     */
    int among(int ways, IntFunction<?> effect);
}
