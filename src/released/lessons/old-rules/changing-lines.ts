/** Which typed lines changed something, as the releases up to c8ab79a5 guessed it. Hand-ins depend on it. */

const READS = /^(k(ubectl)? (get|describe|logs|top)|ls|curl)\b[^;|&]*$/;

export const seemsToChange = (line: string): boolean => !READS.test(line);
