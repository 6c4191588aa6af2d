/** The adapter of Paper, an invented provider. */
package com.example.paper;
