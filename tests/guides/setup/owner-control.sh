# shellcheck shell=bash
# The hidden steps of the page, which run in the directory of the trial's keys.
owner_suspends_and_resumes() {
  daymark order sign ~/suspend.order --key owner.key && daymark order submit ~/suspend.order &&
    daymark gpu resume gpu0 --reason "review complete" --out ~/resume.order &&
    daymark order sign ~/resume.order --key owner.key && daymark order submit ~/resume.order
}
answers_in_chinese() { daymark --lang zh-Hans charter check ~/fleet.charter | grep '除所有者外，谁能停用、限制或定位这些加速卡？'; }
