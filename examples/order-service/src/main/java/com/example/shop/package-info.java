/** An example shop that accepts product returns and refunds them. */
package com.example.shop;
