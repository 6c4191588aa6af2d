/** Tests of the real workflow with fake activities. Most run on both the in-memory Temporal server and a real one. */
package dev.refundfence.workflow;
