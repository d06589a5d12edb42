const TAG = /[^\p{L}\p{N}\p{Zs}_.:/=+\-@]+/gu;

/** The key or value of a tag. Characters that AWS rejects become dashes. It accepts letters, digits, spaces and `_ . : / = + - @`. */
export function tagText(text: string, length: number): string {
  return Array.from(text.replace(TAG, '-').replace(/\s+/g, ' ').trim()).slice(0, length).join('');
}

/** The description of an alarm: 1024 characters of any kind (docs.aws.amazon.com/AmazonCloudWatch/latest/APIReference/API_PutMetricAlarm.html). */
export function alarmText(text: string): string {
  return Array.from(text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ').trim())
    .slice(0, 1024)
    .join('');
}

/** The description of a security group: 255 characters of `a-zA-Z0-9. _-:/()#,@[]+=&;{}!$*`, of which this function uses fewer. */
export function descriptionText(text: string): string {
  return text.replace(/[^\w. \-:/()#,@]+/g, '-').slice(0, 255);
}
