/** Tests of the requests and ids that callers use. */
package dev.refundfence.workflow.contract;
