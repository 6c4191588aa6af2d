/** A toy provider, written from {@code docs/adding-a-provider.md} alone to show that the page is sufficient. */
package dev.refundfence.provider.paper;
