/** Tests of the real workflow with fake activities. */
package dev.refundfence.workflow;
