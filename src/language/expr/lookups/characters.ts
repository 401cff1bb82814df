/** Sets of characters, as in Python's module `string`. */
export const lower = 'abcdefghijklmnopqrstuvwxyz';
export const upper = lower.toUpperCase();
export const digits = '0123456789';
export const punctuation = '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~';
