package dev.refundfence.app.crash;

/** One cell of the crash matrix: one fault at one place. */
record Cell(Place place, Kind kind) {

    /**
     * A pause point that a refund passes.
     *
     * @param step the activity
     * @param number its position among the points that this step reaches on this route, from 1
     * @param point its name
     */
    record Place(Route route, String step, int number, String point) {

        /** Whether the refund's row is locked there, which blocks every other transaction on it. */
        boolean isUnderLock() {
            return point.equals("ROW_LOCKED") || point.equals("BEFORE_COMMIT");
        }
    }

    enum Kind {
        /** An exception is thrown at the pause point. */
        EXCEPTION,
        /** All connections of the application to the database are cut. */
        CUT,
        /** The process is killed with -9. */
        KILL,
        /** The process is suspended, loses its workflow and lease to another that finishes the refund, and is then resumed. */
        STALL,
        /** The database is killed with -9 and started again over the same files. */
        DATABASE
    }

    @Override
    public String toString() {
        return "%-10s %-12s %2d %-16s %-9s".formatted(place.route(), place.step(), place.number(), place.point(), kind);
    }
}
