/** The name of a file that `icon` can show. */
export const IMAGE_FILE = /\.(?:png|jpe?g|gif|svg)$/i;

/** Maximum size of an icon, in bytes. A picture contains it once for each of its cards. */
export const MAX_ICON_BYTES = 128 * 1024;

export const ICON_TOO_LARGE = `is larger than ${MAX_ICON_BYTES / 1024} KiB, the limit for an icon`;

/** An image that refers to nothing outside of itself. */
export const IMAGE_DATA = /^data:image\/(?:png|jpeg|gif|svg\+xml);base64,[\w+/=]+$/;

/** The checked content of a file that `icon` names. */
export interface Icon {
  /** The URI of the file. */
  readonly file: string;
  /** Matches `IMAGE_DATA`. */
  readonly data: string;
}
