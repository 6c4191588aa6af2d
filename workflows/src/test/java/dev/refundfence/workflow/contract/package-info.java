/** Tests of the requests and workflow IDs that callers use. */
package dev.refundfence.workflow.contract;
