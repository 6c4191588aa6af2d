/** A shop that takes goods back and refunds them. */
package com.example.shop;
