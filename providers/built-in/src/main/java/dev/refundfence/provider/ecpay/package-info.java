/** ECPay's card payments as a provider, by the rules whose sources its README gives. */
@NullMarked
package dev.refundfence.provider.ecpay;

import org.jspecify.annotations.NullMarked;
