package dev.refundfence.app.desk.page;

/**
 * One coloured part of a horizontal bar, such as what was refunded of a payment, or the paid lines of a batch.
 *
 * @param label the message key of the part's name
 * @param style its CSS class
 * @param size the quantity that it stands for: minor units, or lines
 * @param start where it begins, in percent of the bar
 * @param width in percent of the bar
 */
public record BarPart(String label, String style, long size, double start, double width) {}
