import type { PodSpec, WindowsSecurityContextOptions } from '../../../../model/api/generated/types.ts';
import { checkSubdomain } from '../../../../model/api/names.ts';
import { complain, type Errors, invalid } from '../../validation/field.ts';
import { containersWithPaths } from './containers.ts';

const MAX_SPEC = 64 * 1024;
const NET_BIOS = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const DNS_PART = '[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?';
const DNS = new RegExp(`^${DNS_PART}(?:\\.${DNS_PART})*$`);

/** Source: pkg/apis/core/validation/validation.go (validateWindowsSecurityContextOptions) */
export function validateWindowsOptions(errors: Errors, at: string, options: WindowsSecurityContextOptions): void {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: spec, runAsUserName: user } = options;
  if (name !== undefined) complain(errors, `${at}.gmsaCredentialSpecName`, name, checkSubdomain(name));
  if (spec === '') invalid(errors, `${at}.gmsaCredentialSpec`, spec, 'gmsaCredentialSpec cannot be an empty string');
  else if (spec !== undefined && spec.length > MAX_SPEC)
    invalid(errors, `${at}.gmsaCredentialSpec`, spec, 'gmsaCredentialSpec size must be under 64 KiB');
  if (user === undefined) return;
  for (const fault of faultsOfUser(user)) invalid(errors, `${at}.runAsUserName`, user, `runAsUserName${fault}`);
}

/** `DOMAIN\user`. */
function faultsOfUser(text: string): string[] {
  const parts = text.split('\\');
  if (text === '') return [' cannot be an empty string'];
  if (/\p{Cc}/u.test(text)) return [' cannot contain control characters'];
  if (parts.length > 2) return [' cannot contain more than one backslash'];
  const user = parts.at(-1) as string;
  const domain = parts.length === 2 ? (parts[0] as string) : undefined;
  const found: string[] = [];
  if (domain !== undefined && domain.length >= 256) found.push("'s Domain length must be under 256 characters");
  if (domain !== undefined && !NET_BIOS.test(domain) && !DNS.test(domain))
    found.push("'s Domain doesn't match the NetBios nor the DNS format");
  if (user === '') found.push("'s User cannot be empty");
  else if (user.length > 104) found.push("'s User length must not be longer than 104 characters");
  if (/^[. ]+$/.test(user)) found.push("'s User cannot contain only periods or spaces");
  if (/["/\\:;|=,+*?<>@[\]]/.test(user))
    found.push(`'s User cannot contain the following characters: "/\\:;|=,+*?<>@[]`);
  return found;
}

/** Containers that are processes of the host. Source: the same file (validateWindowsHostProcessPod) */
export function validateHostProcesses(errors: Errors, at: string, spec: PodSpec): void {
  const ofPod = spec.securityContext?.windowsOptions?.hostProcess;
  let count = 0;
  const containers = containersWithPaths(at, spec);
  for (const { path, container } of containers) {
    const own = container.securityContext?.windowsOptions?.hostProcess;
    if (ofPod !== undefined && own !== undefined && ofPod !== own)
      invalid(
        errors,
        `${path}.securityContext.windowsOptions.hostProcess`,
        own,
        `pod hostProcess value must be identical if both are specified, was ${ofPod}`,
      );
    if (own ?? ofPod) count++;
  }
  if (count === 0) return;
  if (count !== containers.length)
    invalid(
      errors,
      at,
      '',
      'If pod contains any hostProcess containers then all containers must be HostProcess containers',
    );
  if (spec.hostNetwork !== true)
    invalid(errors, `${at}.hostNetwork`, false, 'hostNetwork must be true if pod contains any hostProcess containers');
}
