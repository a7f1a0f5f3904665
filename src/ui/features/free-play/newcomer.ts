/** This key is stored for a reader who begins with Learn. Their free play begins with the shop, and not with an empty cluster. */
export const NEWCOMER = 'orrery.newcomer';
