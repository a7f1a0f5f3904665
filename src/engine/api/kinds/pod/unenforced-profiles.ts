import type { PodSecurityContext } from '../../../../model/api/generated/types.ts';

const PROFILES = ['seccompProfile', 'appArmorProfile'] as const;

/** The model has no system calls. Only a profile of the user's own is warned of, because nearly every pod has a default one. */
export function unenforcedProfiles(
  at: string,
  context?: Pick<PodSecurityContext, (typeof PROFILES)[number]>,
): string[] {
  return PROFILES.flatMap((field) => {
    const name = context?.[field]?.localhostProfile;
    return name ? `${at}.securityContext.${field}: Orrery neither loads nor enforces the profile "${name}"` : [];
  });
}
