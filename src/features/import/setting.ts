/** An environment variable, an option of a command, or a line of a configuration file. */
export interface Setting {
  readonly key: string;
  readonly value: string;
  /** The file or ConfigMap that contains it. Several programs may share one. */
  readonly file?: string | undefined;
  /** True when no part of the value may appear in a message. */
  readonly secret?: boolean;
  /** True when its value is stored outside of the sources. The key `*` stands for any number of such variables. */
  readonly isHidden?: boolean;
  /** Equal for variables that take the same entry of a Secret or a ConfigMap. */
  readonly entry?: string | undefined;
}
