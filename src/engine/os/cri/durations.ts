/** The runtime's own work, in ms: a network namespace with its pause container, and a container's creation and start. */
export const PAUSE_MS = 80;
export const CREATE_MS = 15;
export const START_MS = 25;
/** The plugin's veth pair, routes and address. */
export const CNI_ADD_MS = 40;
