/** An example order service that stores each refund decision before it requests the refund. */
package com.example.shop;
