/** The adapter for Paper, a fictional provider. */
package com.example.paper;
