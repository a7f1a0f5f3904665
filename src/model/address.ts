/** `<component>@<host>`, for example `kubelet@kind-worker` or `apiserver@kind-control-plane`. */
export type Address = string;

export const hostOf = (address: Address): string => address.slice(address.indexOf('@') + 1);
export const componentOf = (address: Address): string => address.slice(0, address.indexOf('@'));
