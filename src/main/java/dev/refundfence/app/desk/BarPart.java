package dev.refundfence.app.desk;

/**
 * One coloured part of a horizontal bar, such as what was given back of a payment, or the paid lines of a batch.
 *
 * @param label the key of its name
 * @param style its class in the style sheet
 * @param size what the bar measures: minor units, or lines
 * @param start its place in the bar, and {@code width}, in percent
 */
record BarPart(String label, String style, long size, double start, double width) {}
