/** This key is stored from a reader's first free play with the shop until they ask for all controls. */
export const NEWCOMER = 'orrery.newcomer';
