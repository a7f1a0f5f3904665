/** A line that belongs in the terminal. */
export const COMMAND = /^\s*(\$ )?(kubectl|docker|helm|k) /;
