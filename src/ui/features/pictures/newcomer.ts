/** This key is stored for a reader who begins with Learn or with the shop, until they ask for all controls. */
export const NEWCOMER = 'orrery.newcomer';
