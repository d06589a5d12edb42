import type { ExportFile } from '../../../output/files.js';

/**
 * Declares the optional variables that are not exposed, and stops a plan that has a value for one. Terraform would only warn of a value for an
 * undeclared variable, and then deploy without it.
 */
export function unexposedFile(names: readonly string[]): ExportFile[] {
  if (names.length === 0) return [];
  const text = `# The export does not use these variables, so a value for one stops the plan.
${names.map((name) => `variable "${name}" { default = null }`).join('\n')}

locals {
  unexposed = [for name, value in { ${names.map((name) => `${name} = var.${name}`).join(', ')} } : name if value != null]
}

variable "unexposed" {
  default = []

  validation {
    condition     = length(concat(var.unexposed, local.unexposed)) == 0
    error_message = "Add \${join(", ", local.unexposed)} to terraform.expose in .archrc.json, and export again."
  }
}
`;
  return [{ path: 'unexposed.tf', text }];
}
