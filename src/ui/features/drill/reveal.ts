/** The ways from an answer or a question to the form that changes it. */

export const SETTINGS_ID = 'drill-settings';
export const roleIdOf = (workload: string): string => `drill-role-${workload}`;

/** Opens the fold around an element, and moves the focus there. */
export function reveal(id: string): void {
  const element = document.getElementById(id);
  element?.closest('details')?.setAttribute('open', '');
  element?.focus();
}
