"""Reads health and wear from the JSON of smartctl, for ATA, SCSI and NVMe."""

from dataclasses import dataclass

import jmespath

_NVME = "nvme_smart_health_information_log"
_WEAR = f"""not_null(
    {_NVME}.percentage_used, scsi_percentage_used_endurance_indicator,
    endurance_used.current_percent,
    ata_device_statistics.pages[].table[]
    | [?name=='Percentage Used Endurance Indicator'].value | [0]
)"""
_DEFECTS = f"""sum([
    {_NVME}.media_errors, scsi_grown_defect_list,
    ata_smart_attributes.table[?id==`5` || id==`197`].raw.value
][])"""
"""The ATA attributes 5 and 197 count reallocated and pending sectors."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Smart:
    """The SMART health of a disk. `wear` is the used part of its rated life, in percent."""

    passed: bool
    wear: int | None
    defects: int


def read(report: object) -> Smart | None:
    """Parse smartctl's report.

    Return None if it has no health status (virtual or sleeping disks).
    """
    passed = jmespath.search("smart_status.passed", report)
    if passed is None:
        return None
    return Smart(
        passed=passed,
        wear=jmespath.search(_WEAR, report),
        defects=jmespath.search(_DEFECTS, report),
    )
