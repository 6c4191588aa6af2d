/** Tests of the real workflow with fake activities. Most run on both temporal-testing's server and a real one. */
package dev.refundfence.workflow;
