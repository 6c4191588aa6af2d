/** The tables as jOOQ's classes, which the build generates from the migrations. The module's pom says which column has which type. */
package dev.refundfence.engine.schema;
