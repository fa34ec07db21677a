package io.nonet.support.internal;

/** Marks an exception whose cause is a file or a value that the user has given, so that a command ends with the code for wrong usage. */
public interface WrongInput {}
